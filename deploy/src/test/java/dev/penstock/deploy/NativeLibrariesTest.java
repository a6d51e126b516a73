package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class NativeLibrariesTest {
    @ParameterizedTest
    @CsvSource({
        "librocksdbjni-linux64.so, linux-amd64",
        "librocksdbjni-linux-aarch64.so, linux-arm64",
        "librocksdbjni-osx-arm64.jnilib, macos-arm64",
        "librocksdbjni-osx-x86_64.jnilib, macos-amd64",
        "librocksdbjni-linux64-musl.so, ''",
        "META-INF/native/libnetty_transport_native_epoll_aarch_64.so, linux-arm64",
        "darwin/aarch64/libzstd-jni.dylib, macos-arm64",
        "linux/amd64/libzstd-jni.so, linux-amd64",
        "linux/loongarch64/libzstd-jni.so, ''",
        "freebsd/amd64/libzstd-jni.so, ''",
        "win/amd64/libzstd-jni.dll, ''"
    })
    void shouldKeepALibraryOnlyForItsPlatform(String path, String platform) {
        for (String each : List.of("linux-amd64", "linux-arm64", "macos-amd64", "macos-arm64")) {
            assertThat(NativeLibraries.isForeign(path, each)).as(each).isEqualTo(!each.equals(platform));
        }
        assertThat(NativeLibraries.isForeign(path, "Linux-s390x")).isFalse();
    }
}
