# With post-quantum signatures, Jolteon sends more bytes than PBFT, because its certificates list many signatures.
validators: 31
node: {signature_size: 2420 B, sign: 0.1 ms, verify: 0.04 ms}  # ML-DSA-44, with assumed times
workload: requests
stop: {items: 200}
sweep: {protocol: [pbft, jolteon]}
