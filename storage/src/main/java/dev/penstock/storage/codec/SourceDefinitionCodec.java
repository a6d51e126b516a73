package dev.penstock.storage.codec;

import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.List;

/** The bytes of a {@link SourceDefinition}, in its row and in commands. Stateless. */
public final class SourceDefinitionCodec {

    private SourceDefinitionCodec() {}

    public static ByteWriter write(ByteWriter out, SourceDefinition definition) {
        ModelCodec.writeTexts(out.flag(definition.takesUnnamedTables()), definition.addedTables());
        out.zigzag(definition.excluded().size());
        for (ExcludedColumn one : definition.excluded()) {
            out.text(one.table().schema())
                    .text(one.table().table())
                    .text(one.column())
                    .i32(one.oid())
                    .zigzag(one.number());
        }
        return ModelCodec.writeTexts(out, definition.oldValues());
    }

    public static SourceDefinition read(ByteReader in) {
        boolean takesUnnamedTables = in.flag("mark of a source that takes unnamed tables");
        List<String> addedTables = ModelCodec.readTexts(in);
        List<ExcludedColumn> excluded = new ArrayList<>();
        for (int count = in.integer(); count > 0; count--) {
            excluded.add(new ExcludedColumn(new TableName(in.text(), in.text()), in.text(), in.i32(), in.integer()));
        }
        return new SourceDefinition(takesUnnamedTables, addedTables, excluded, ModelCodec.readTexts(in));
    }
}
