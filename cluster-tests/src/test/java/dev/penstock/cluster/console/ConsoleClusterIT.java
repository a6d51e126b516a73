package dev.penstock.cluster.console;

import org.junit.jupiter.api.Tag;

@Tag("browser")
class ConsoleClusterIT extends ConsoleSuite {}
