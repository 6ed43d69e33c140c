package toystore.lab.demo;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The current state of a demo, with the actions that its console offers as buttons.
 *
 * @param store the actions that concern the whole store
 * @param message a description of the result of the last action, or null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record DemoState(List<NodeActions> nodes, StoreActions store, @Nullable String message) {
  /**
   * An action that the console shows as a button.
   *
   * @param label the text of the button
   */
  record Action(String id, String label, String description) {}

  /**
   * The actions of one node.
   *
   * @param condition the condition of the node in words, for example "paused"
   */
  record NodeActions(String name, String condition, List<Action> actions) {}

  /** The actions of the whole store. */
  record StoreActions(String condition, List<Action> actions) {}

  DemoState withMessage(String text) {
    return new DemoState(nodes, store, text);
  }
}
