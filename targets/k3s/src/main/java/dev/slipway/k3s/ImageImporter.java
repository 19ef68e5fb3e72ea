package dev.slipway.k3s;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import dev.slipway.core.internal.log.Loggers;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.k3s.K3sContainer;

/** Copies images from the Docker engine into a k3s container, each only once. */
final class ImageImporter {
  private static final Logger LOG = Loggers.of(ImageImporter.class);
  private static final String IMPORT =
      "tar -c -f - -C $0 . | k3s ctr images import -; result=$?; rm -r $0; exit $result";

  private final K3sContainer container;
  private final Set<String> inspected = new HashSet<>();

  ImageImporter(K3sContainer container) {
    this.container = container;
  }

  /** Copies the images that the engine has. k3s pulls all others itself. */
  synchronized void copy(Set<String> images) {
    for (String image : images) {
      if (inspected.add(image)) {
        copy(image);
      }
    }
  }

  private void copy(String image) {
    DockerClient docker = container.getDockerClient();
    try {
      docker.inspectImageCmd(image).exec();
    } catch (NotFoundException pulledInside) {
      return;
    }
    try (InputStream saved = docker.saveImageCmd(image).exec()) {
      // Each import uses its own directory, since other processes can copy to the same container.
      String folder = container.execInContainer("mktemp", "-d").getStdout().strip();
      // The saved image is itself a tar archive. The container unpacks it, so that no local file is
      // needed.
      docker
          .copyArchiveToContainerCmd(container.getContainerId())
          .withRemotePath(folder)
          .withTarInputStream(saved)
          .exec();
      ExecResult result = container.execInContainer("sh", "-c", IMPORT, folder);
      LOG.info(
          "Image {} {}",
          image,
          result.getExitCode() == 0 ? "copied to k3s" : "not copied: " + result.getStderr());
    } catch (IOException e) {
      LOG.info(
          "Image {} could not be copied from Docker, so k3s will pull it: {}", image, e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
