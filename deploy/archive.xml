<?xml version="1.0" encoding="UTF-8"?>
<!-- Packs what stage.sh has laid out, with modes that do not depend on the umask of the build. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>penstock-${project.version}</baseDirectory>
  <files>
    <file>
      <source>${project.build.directory}/archive/penstock</source>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>${project.build.directory}/archive/penstock-as-node</source>
      <fileMode>0755</fileMode>
    </file>
  </files>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/archive</directory>
      <outputDirectory/>
      <excludes>
        <exclude>penstock</exclude>
        <exclude>penstock-as-node</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
