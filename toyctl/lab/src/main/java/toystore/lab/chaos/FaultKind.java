package toystore.lab.chaos;

import toystore.lab.faults.Fault;

/**
 * A kind of fault that can be injected at random.
 *
 * @param name the name of the kind in reports and in the option {@code toyctl chaos --only}
 * @param factory creates a fault of this kind
 */
record FaultKind(String name, Factory factory) {
  /** Creates a fault whose node and other parameters are chosen at random. */
  @FunctionalInterface
  interface Factory {
    Fault create(RandomChoices choices);
  }
}
