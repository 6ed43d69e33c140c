package toystore.lab.simulation;

/** Receives each action of a simulation after the action has ended. */
@FunctionalInterface
interface SimulationObserver {
  void observe(SimulatedAction action);
}
