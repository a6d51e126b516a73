package dev.penstock.cluster.console;

import org.junit.jupiter.api.Tag;

@Tag("browser")
class ConsoleRefusalsIT extends ConsoleSuite {}
