-- A template for a tariff of the parcel workload `dimweight`. It rounds the weight up to the next half kilogram.
--
--     synod run charges --set workload.billed=mine.lua
--
-- synod multiplies the results by the prices `per_kg` and `per_m3`, in whole units of money.
-- synod runs this whole file again for each call, so variables do not keep their values between calls.

-- A scenario can set or sweep a parameter, as in `--set workload.billed.step=1`.
local step = parameter("step", 0.5, "weights are rounded up to a multiple of it, in kg")

-- `weight` is the decided weight in kg, and `volume` the measured volume in cubic metres. The result is a list of the weight
-- and the volume that are billed, both at least 0.
function billed(weight, volume)
  return {math.ceil(weight / step) * step, volume}
end
