-- Makes wrk get the paths of a file in turn. Arguments: the seconds before the measured time, and the file.
-- Prints one line of JSON. The script reads no answer, which would cost wrk much time; wrk counts the errors itself.
local requests, sent = {}, 0
local begin_us
-- Global, so that done() can read them. The number of requests in the measured time, and the microseconds before it.
measured, unmeasured_us = 0, 0

local ffi = require("ffi")
ffi.cdef("int clock_gettime(int clock, long time[2]);")

local function now_us()
  local time, monotonic = ffi.new("long[2]"), 1
  ffi.C.clock_gettime(monotonic, time)
  return tonumber(time[0]) * 1e6 + tonumber(time[1]) / 1000
end

function init(args)
  for path in io.lines(args[2]) do table.insert(requests, wrk.format("GET", path)) end
  unmeasured_us = 1e6 * args[1]
  begin_us = now_us() + unmeasured_us
end

-- A connection asks for its next request when it has an answer, so this also counts the answers.
function request()
  sent = sent + 1
  if measured > 0 or now_us() >= begin_us then measured = measured + 1 end
  return requests[sent % #requests + 1]
end

local only_thread

function setup(thread) only_thread = thread end

function done(summary, latency)
  local errors = summary.errors
  print(string.format('{"answers":%d,"measured":%d,"us":%d,"refused":%d,"lost":%d,"p50_us":%d,"p99_us":%d}',
    summary.requests, only_thread:get("measured"), summary.duration - only_thread:get("unmeasured_us"),
    errors.status, errors.connect + errors.read + errors.write + errors.timeout,
    latency:percentile(50), latency:percentile(99)))
end
