package guide.streams;

import static java.time.Duration.*;

import guide.streams.Shop.Order;
import io.gofka.streams.*;

class Silence implements Processor<String, Order, Long, String> {
  @Override
  public void onRecord(Order order, KeyContext<String, Long, String> customer) {
    customer.setState(customer.state() == null ? 1 : customer.state() + 1);
    customer.setTimer(
        "silent", customer.timestamp().plus(ofDays(30))); // moves the timer of this name
  }

  @Override
  public void onTimer(String name, KeyContext<String, Long, String> customer) {
    customer.emit("silent after " + customer.state() + " orders");
    customer.setState(null);
  }
}
