package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.simulation.model.NaiveShard;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state visible to command generators, so that their commands have a chance of succeeding. */
public interface GeneratorContext {
  int featureVersion();

  /** All events that are not deleted, by number. */
  List<? extends EventView> events();

  /** The events that can be brought back, by number. */
  List<EventView> deletedEvents();

  @Nullable TokenView token(long token);

  /** The orders that have something of an event in them, by reference. */
  List<OrderView> orders(int event);

  /** A workspace's orders whose money is to be returned. */
  List<OrderView> refundsDue(String workspace);

  /** The newest version of a chart, or null. */
  @Nullable ChartView chart(String workspace, String chart);

  @Nullable ShardPlacementView placement(String group);

  static GeneratorContext of(NaiveShard shard) {
    return new GeneratorContext() {
      @Override
      public int featureVersion() {
        return shard.featureVersion();
      }

      @Override
      public List<? extends EventView> events() {
        return shard.allEvents();
      }

      @Override
      public List<EventView> deletedEvents() {
        return shard.deletedEvents();
      }

      @Override
      public @Nullable TokenView token(long token) {
        return shard.token(token);
      }

      @Override
      public List<OrderView> orders(int event) {
        return shard.orders(event);
      }

      @Override
      public List<OrderView> refundsDue(String workspace) {
        return shard.refundsDue(workspace);
      }

      @Override
      public @Nullable ChartView chart(String workspace, String chart) {
        return shard.chart(workspace, chart);
      }

      @Override
      public @Nullable ShardPlacementView placement(String group) {
        return shard.placement(group);
      }
    };
  }
}
