package toystore.lab.chaos;

/**
 * A fault that was injected. Times are in milliseconds since the start of the experiment.
 *
 * @param name the name of the kind of fault, for example "kill leader"
 * @param what the description of the injection, for example "order-3 is killed"
 * @param injectedMs when the fault was injected
 * @param healedMs when the fault was healed and all nodes were running again
 */
record InjectedFault(String name, String what, long injectedMs, long healedMs) {}
