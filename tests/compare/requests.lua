-- The requests that wrk sends. Arguments: the seconds for connecting, the workload, and the names of the products.
-- The workload "list" takes a file instead, and sends each of its lines once: a path, a space, and a body.
-- Prints one line of JSON, in which only the expected answers count as done.
local workload, products, run
local sent, reserved = 0, {}
local list, promised = nil, 0
-- Global, so that done() can read them.
completed, failed, refused, connect_ms = 0, 0, 0, 0
-- The times of the first and the last expected answer, and the number of them in each second.
first_ms, last_ms, each_second = 0, 0, {}

local begin_ms
local ffi = require("ffi")
ffi.cdef("int clock_gettime(int clock, long time[2]);")

local function now_ms()
  local time, monotonic = ffi.new("long[2]"), 1
  ffi.C.clock_gettime(monotonic, time)
  return tonumber(time[0]) * 1000 + tonumber(time[1]) / 1e6
end

function delay()
  promised = promised + 1
  -- wrk asks for one request that it never sends.
  if list and promised >= #list then return 1e9 end
  return completed + failed > 0 and 0 or math.max(0, begin_ms - now_ms())
end

local function new_key()
  return string.format("%s-%08x", run, math.random(0, 2 ^ 31 - 1)) .. sent
end

local function post(path, body, key)
  local headers = { ["Content-Type"] = "application/json", ["Idempotency-Key"] = key }
  for name, value in pairs(wrk.headers) do headers[name] = value end
  return wrk.format("POST", path, headers, body)
end

local function any_product() return products[math.random(#products)] end
local function line(product) return '{"name":"' .. product .. '","quantity":1}' end
local function purchase() return post("/orders", line(any_product()), new_key()) end

local function basket()
  local lines = {}
  for i = 1, math.min(3, #products) do
    local other = math.random(i, #products)
    products[i], products[other] = products[other], products[i]
    lines[i] = line(products[i])
  end
  local key = new_key()
  return post("/checkouts", string.format('{"lines":[%s],"customer":"%s","reference":"%s"}',
    table.concat(lines, ","), key, key), key)
end

-- No reservation expires during a measurement.
local function reserve()
  local key = new_key()
  return post("/checkouts", string.format(
    '{"lines":[{"name":"%s","quantity":2}],"customer":"%s","expires_in":86400}', products[1], key), key)
end

local requests = {
  purchase = purchase,
  refusal = purchase,
  reserve = reserve,
  ["sold-out"] = reserve,
  keyless = function() return post("/orders", line(any_product())) end,
  browse = function()
    return sent % 5 == 0 and purchase() or wrk.format("GET", "/products/" .. any_product())
  end,
  checkout = function()
    local id = table.remove(reserved)
    return id and post("/checkouts/" .. id .. "/confirm", "") or basket()
  end,
  wait = function()
    local key = new_key()
    return post("/checkouts", string.format('{"lines":[%s],"customer":"%s","wait":true}', line(any_product()), key), key)
  end,
  list = function()
    local path, body = list[sent]:match("(%S+) (.*)")
    return post(path, body, body ~= "" and new_key() or nil)
  end,
  -- etcd expects keys and values in base64.
  put = function()
    return post("/v3/kv/put", '{"key":"' .. any_product() .. '","value":"VHV4LDE="}')
  end,
}

function init(args)
  connect_ms, workload, products = 1000 * args[1], args[2], { unpack(args, 3) }
  if workload == "list" then
    list = {}
    for each in io.lines(products[1]) do table.insert(list, each) end
  end
  run = io.open("/proc/sys/kernel/random/uuid"):read():sub(1, 18)
  begin_ms = now_ms() + connect_ms
  -- With this function, wrk sets a timer for each request, which is slow with many connections.
  if connect_ms == 0 then delay = nil end
  math.randomseed(tonumber(run:sub(1, 8), 16))
end

function request()
  sent = sent + 1
  return requests[workload]()
end

local function count_success()
  completed, last_ms = completed + 1, now_ms() - begin_ms
  if completed == 1 then first_ms = last_ms end
  local second = math.floor(math.max(0, last_ms) / 1000) + 1
  for i = #each_second + 1, second do each_second[i] = 0 end
  each_second[second] = each_second[second] + 1
end

function response(status, _, body)
  if workload == "checkout" and status < 300 and body:find('"state":"reserved"', 1, true) then
    table.insert(reserved, body:match('"id":"([^"]+)"'))
  elseif status == ((workload == "refusal" or workload == "sold-out") and 409 or 200) then
    count_success()
  else
    failed = failed + 1
    if status == 503 then refused = refused + 1 end
  end
end

local only_thread

function setup(thread) only_thread = thread end

function done(summary, latency)
  local lost = summary.errors.connect + summary.errors.read + summary.errors.write + summary.errors.timeout
  print(string.format('{"done":%d,"failed":%d,"us":%d,"p50_us":%d,"p99_us":%d,'
    .. '"refused":%d,"first_ms":%d,"last_ms":%d,"each_second":[%s]}',
    only_thread:get("completed"), only_thread:get("failed") + lost,
    summary.duration - 1000 * only_thread:get("connect_ms"),
    latency:percentile(50), latency:percentile(99),
    only_thread:get("refused"), only_thread:get("first_ms"), only_thread:get("last_ms"),
    table.concat(only_thread:get("each_second"), ",")))
end
