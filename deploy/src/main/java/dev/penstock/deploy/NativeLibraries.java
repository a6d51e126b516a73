package dev.penstock.deploy;

import java.util.Map;
import java.util.regex.Pattern;

/** Tells the platform of a native library from its path in a jar. Pure. */
final class NativeLibraries {
    private static final Pattern NATIVE = Pattern.compile(".*\\.(so|dll|dylib|jnilib)");
    private static final String LINUX = "(?!.*(bsd|aix|musl))(?=.*\\.so$)";
    private static final String MACOS = "(?=.*\\.(dylib|jnilib)$)";
    private static final String AMD64 = ".*(amd64|x86_64|linux64).*";
    private static final String ARM64 = ".*(aarch_?64|arm64).*";
    private static final Map<String, String> OWN = Map.of(
            "linux-amd64", LINUX + AMD64,
            "linux-arm64", LINUX + ARM64,
            "macos-amd64", MACOS + AMD64,
            "macos-arm64", MACOS + ARM64);

    private NativeLibraries() {}

    /** An unknown platform keeps all libraries. */
    static boolean isForeign(String path, String platform) {
        return NATIVE.matcher(path).matches() && !path.matches(OWN.getOrDefault(platform, ".*"));
    }
}
