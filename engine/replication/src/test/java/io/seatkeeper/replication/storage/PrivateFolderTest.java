package io.seatkeeper.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("integration")
final class PrivateFolderTest {
  private static final String EVERYBODY = "rwxr-xr-x";
  private static final String USER = "rwx------";
  private static final int NOBODY = 65_534;

  @TempDir private Path place;

  @Test
  void shouldCreateADataDirectoryPrivateToItsUser() throws IOException {
    Path data = place.resolve("sale/data");

    DataDirectory.open(data).close();

    assertThat(mode(data)).isEqualTo(USER);
  }

  @ParameterizedTest
  @CsvSource({"rwxr-xr-x, rwx------", "rwxrwxrwx, rwx------", "rwxr-x---, rwxr-x---"})
  void shouldRestrictTheDataDirectoryOfAnEarlierRelease(String before, String after)
      throws IOException {
    Path data = folder("data", before);

    DataDirectory.open(data).close();

    assertThat(mode(data)).isEqualTo(after);
  }

  @Test
  void shouldLeaveAFolderThatAllUsersShare() throws IOException {
    Path shared = folder("tmp", "rwxrwxrwx");
    Files.setAttribute(shared, "unix:mode", 01777);

    DataDirectory.open(shared).close();

    assertThat(mode(shared)).isEqualTo("rwxrwxrwx");
  }

  @Test
  void shouldKeepTheOwnerOfAnotherUsersDirectory() throws IOException {
    Path data = folder("data", EVERYBODY);
    assumeTrue(
        Files.getAttribute(data, "unix:uid").equals(0), "only root can give a folder to others");
    Files.setAttribute(data, "unix:uid", NOBODY);

    DataDirectory.open(data).close();

    assertThat(Files.getAttribute(data, "unix:uid")).isEqualTo(NOBODY);
    assertThat(mode(data)).isEqualTo(USER);
  }

  /** The place is the folder that the operator made for backups. */
  @ParameterizedTest
  @CsvSource({"rwx------, rwx------", "rwxr-xr-x, rwx------", "rwxr-x---, rwxr-x---"})
  void shouldLetAGroupReadBackupsOnlyWhereThatWasMeant(String above, String wanted)
      throws IOException {
    Path backups = folder("backups", above);
    Path earlier = Files.createDirectory(backups.resolve("earlier"));
    Files.setPosixFilePermissions(earlier, PosixFilePermissions.fromString(EVERYBODY));

    PrivateFolder.createForBackup(backups.resolve("new"));
    PrivateFolder.createForBackup(earlier);

    assertThat(mode(earlier)).isEqualTo(wanted);
    assertThat(mode(backups.resolve("new"))).as("at most").isIn(USER, wanted);
  }

  @Test
  void shouldKeepTheGroupOfABackupFolderThatNobodyElseReads() throws IOException {
    Path backup = folder("backup", "rwxr-x---");

    PrivateFolder.createForBackup(backup);

    assertThat(mode(backup)).isEqualTo("rwxr-x---");
  }

  private Path folder(String name, String mode) throws IOException {
    Path folder = Files.createDirectory(place.resolve(name));
    return Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(mode));
  }

  private static String mode(Path folder) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder));
  }
}
