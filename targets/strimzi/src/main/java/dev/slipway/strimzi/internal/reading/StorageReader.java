package dev.slipway.strimzi.internal.reading;

import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.kubernetes.internal.render.template.ResourceField;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the storage of the nodes of one role. It is persistent if any of their volumes is. */
final class StorageReader {
  /** The size of a volume whose size is a template variable. */
  private static final DataSize ASSUMED_SIZE = DataSize.of("8Gi");

  private StorageReader() {}

  private record Volume(ResourceField field, StorageSpec storage) {
    long bytes() {
      return storage instanceof StorageSpec.Persistent claim ? claim.size().bytes() : 0;
    }
  }

  /**
   * Returns the largest volume; empty if the resources name none.
   *
   * @param ofPools the field {@code storage} of each pool
   */
  static Optional<StorageSpec> read(List<ResourceField> ofPools) {
    List<List<Volume>> pools =
        ofPools.stream().filter(ResourceField::exists).map(StorageReader::volumes).toList();
    if (pools.isEmpty()) {
      return Optional.empty();
    }
    StorageSpec storage = largest(pools.stream().flatMap(List::stream)).storage();
    for (List<Volume> volumes : pools) {
      Volume kept = largest(volumes.stream());
      if (!kept.storage().equals(storage)) {
        kept.field().omit("all nodes of a role have the same storage, which is " + storage);
      }
      volumes.stream()
          .filter(volume -> !volume.equals(kept))
          .forEach(further ->
              further
                  .field()
                  .omit("Slipway supports only one volume for each node, which is " + storage));
    }
    return Optional.of(storage);
  }

  private static Volume largest(Stream<Volume> volumes) {
    return volumes.max(Comparator.comparingLong(Volume::bytes)).orElseThrow();
  }

  private static List<Volume> volumes(ResourceField storage) {
    if (!storage.get("type").consume("jbod")) {
      return List.of(new Volume(storage, volume(storage)));
    }
    List<ResourceField> volumes = storage.get("volumes").items();
    if (volumes.isEmpty()) {
      throw storage.get("volumes").invalid("at least one volume");
    }
    return volumes.stream().map(volume -> new Volume(volume, volume(volume))).toList();
  }

  private static StorageSpec volume(ResourceField volume) {
    volume.get("id").skip();
    volume.get("kraftMetadata").skip();
    if (volume.get("type").consume("ephemeral")) {
      return StorageSpec.ephemeral();
    }
    if (!volume.get("type").consume("persistent-claim")) {
      throw volume.get("type").invalid("ephemeral, persistent-claim or jbod");
    }
    volume.get("deleteClaim").consume("false");
    ResourceField size = volume.get("size");
    if (!size.exists()) {
      throw size.invalid("a size, such as 100Gi");
    }
    Optional<String> storageClass = volume.get("class").as(name -> name);
    if (size.hasPlaceholder()) {
      size.omit(
          "the value has a template variable, so the size "
              + ASSUMED_SIZE
              + " is assumed; replace the variable first, such as with envsubst or helm template");
      return new StorageSpec.Persistent(ASSUMED_SIZE, storageClass);
    }
    return new StorageSpec.Persistent(size.as(DataSize::of).orElseThrow(), storageClass);
  }
}
