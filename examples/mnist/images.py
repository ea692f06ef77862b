"""Makes 300 images of 8 x 8 pixels in the format of MNIST, for a first try."""
import gzip
import pathlib

import numpy as np

random = np.random.default_rng(1)
labels = random.integers(0, 10, 300)
images = random.integers(0, 200, (10, 8, 8))[labels] + random.integers(0, 56, (300, 8, 8))
for name, data in ("images.idx", images), ("labels.idx", labels):
    content = bytes([0, 0, 8, data.ndim]) + np.array(data.shape, ">i4").tobytes() + data.astype("u1").tobytes()
    pathlib.Path(name).write_bytes(gzip.compress(content) if data is images else content)
