import { expect, test } from "vitest";
import { withFriends } from "../../app/view/absent-neighbour.ts";
import { indexKeys } from "../naras/people.ts";
import { sampleFriend } from "../testing/sample-friends.ts";
import { sampleNeighbour, sampleView } from "../testing/sample-view.ts";
import { findBlocked, findFriend, resolveSubject, subjectOf } from "./friend-names.ts";

const present = { ...sampleNeighbour(0, 0), name: "alice", nickname: "Al", publicKey: "new+/=" };
const all = [present, { ...present, publicKey: "old+/=" }].flatMap(
  (nara) => sampleFriend(nara, []).all,
);
const friends = { ...sampleView(0, 0).friends, all, blocked: [{ key: "old+/=", name: "alice" }] };
const view = { friends, neighbours: [withFriends(present, all)!] };

test("friends who share a name are found by key, and the name resolves to the friend who is a neighbour", () => {
  expect(all.map(subjectOf)).toEqual(["new-_", "old-_"]);
  const keys = ["old-_", "old+/=", "new-_", "alice", "bob"].map(
    (subject) => findFriend(view, subject)?.key,
  );
  expect(keys).toEqual(["old+/=", "old+/=", "new+/=", "new+/=", undefined]);
});

test("blocking a nara does not block the current holder of its name", () => {
  expect(findBlocked(view, "alice")).toBeUndefined();
  expect(findBlocked({ friends, neighbours: [] }, "alice")?.key).toBe("old+/=");
  expect(findBlocked(view, "old-_")?.name).toBe("alice");
});

test("no nickname is shown for a name that two friends share", () => {
  expect(view.neighbours).toMatchObject([{ name: "alice", nickname: "" }]);
});

test("a sheet that was opened by name follows the friend's key through a change of name", () => {
  const before = resolveSubject(view, "alice");
  const renamed = all.map((friend) =>
    friend.key === before.key ? { ...friend, name: "fern" } : friend,
  );
  const later = { friends: { ...friends, all: renamed }, neighbours: [] };
  expect(resolveSubject(later, "alice", before)).toMatchObject({ key: "new+/=", name: "fern" });
  expect(resolveSubject(later, "bob", before)).toEqual({ subject: "bob", name: "bob" });
});

test("a deleted friend is told apart from the next holder of its name", () => {
  const deleted = { ...all[1]!, standing: "deleted" as const };
  expect(indexKeys([deleted], []).hasNamesake(deleted)).toBe(false);
  expect(indexKeys([deleted], [present]).hasNamesake(deleted)).toBe(true);
});
