package dev.penstock.broker.features.archives;

import dev.penstock.base.alerts.DueWork;
import dev.penstock.base.status.Worker;
import dev.penstock.storage.machine.MachineView;
import java.util.List;

/** Finds the due work of the streams that are being filled from archives. Stateless. */
public final class FillWork {

    private FillWork() {}

    public static List<DueWork> of(MachineView view) {
        return view.streams().stream()
                .filter(view::isFilling)
                .map(stream -> DueWork.step(
                        new Worker(Worker.Kind.FILL, stream.name()),
                        new DueWork.Mark(stream.id(), stream.end()),
                        DueWork.Turn.GO_ON))
                .toList();
    }
}
