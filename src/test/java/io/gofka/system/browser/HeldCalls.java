package io.gofka.system.browser;

/** Holds back calls of the page, as a slow network does. */
final class HeldCalls {
  private static final String HOLD =
      """
      const address = `dashboard.call.${arguments[0]}`;
      const send = WebSocket.prototype.send;
      const held = [];
      WebSocket.prototype.send = function (frame) {
        if (JSON.parse(frame).address === address) held.push(() => send.call(this, frame));
        else send.call(this, frame);
      };
      window.sendHeldCalls = () => {
        WebSocket.prototype.send = send;
        held.forEach(sendFrame => sendFrame());
      };
      """;

  private HeldCalls() {}

  /** The node gets the calls with this name only after the steps. */
  static void during(Browser browser, String name, Runnable steps) {
    browser.run(HOLD, name);
    steps.run();
    browser.run("sendHeldCalls()");
  }
}
