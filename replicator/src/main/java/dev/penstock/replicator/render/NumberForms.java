package dev.penstock.replicator.render;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.SettingValues;
import java.util.Locale;

/** Forms of the number types that readers may round. */
public record NumberForms(NumberForm numeric, NumberForm bigint) {

    /** Default of a source. */
    public static final NumberForms USUAL = of(SettingValues.NONE);

    public static NumberForms of(SettingValues options) {
        return new NumberForms(
                options.getOrDefault(CaptureSettings.NUMERIC).equals("number") ? NumberForm.NUMBER : NumberForm.TEXT,
                NumberForm.valueOf(options.getOrDefault(CaptureSettings.BIGINT).toUpperCase(Locale.ROOT)));
    }
}
