import { expect, test } from "vitest";
import { classifyLocation } from "./storage-kind.ts";

const mountInfo = `
9 1 8:1 /var/lib/docker/volumes/souls/_data /data rw master:1 - ext4 /dev/sda1 rw
1 0 0:5 / / rw - overlay overlay rw
2 1 8:1 /var/lib/docker/volumes/${"a".repeat(64)}/_data /anonymous rw - ext4 /dev/sda1 rw
3 1 8:1 /pods/1/volumes/kubernetes.io~empty-dir/data /empty rw - ext4 /dev/sda1 rw
4 9 0:6 / /data/in\\040memory rw - tmpfs tmpfs rw
5 1 8:2 / /tmp rw - ext4 /dev/sda2 rw`;

test.each([
  ["/data", "disk"],
  ["/database", "container-layer"],
  ["/anonymous", "unnamed-volume"],
  ["/empty", "unnamed-volume"],
  ["/data/in memory", "ram-disk"],
  ["/tmp/nara", "temporary-folder"],
])("a database in %s is classified as %s", (folder, kind) => {
  expect(classifyLocation(`${folder}/store.db`, mountInfo)).toBe(kind);
});
