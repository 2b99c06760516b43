/**
 * Finds out whom a profile is about. A shared link can lead to the user's own nara, a neighbour, a
 * friend, or a nara that only the server knows.
 */

import { createComputed, createEffect, createMemo, createSignal, onCleanup } from "solid-js";
import { asNeighbour, isPersonalityKnown } from "../../app/view/absent-neighbour.ts";
import type { EmbeddedNara } from "../../app/view/view.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { kindByFlair } from "../../nara/identity/nara-kind.ts";
import { retypedName } from "../../shared/addresses.ts";
import { shownOnline } from "../connection/connection-status.ts";
import { withCharacter } from "../context/display-context.ts";
import { usePage } from "../context/page-context.ts";
import { lookUpNara } from "../navigation/embedding.ts";
import { findBlocked, relationTo, subjectOf, useSubject } from "./friend-names.ts";

export type ProfileSubject = ReturnType<typeof createProfileSubject>;

/**
 * Returns reactive facts about a profile's nara.
 *
 * @param subject the route parameter: a name, a friend's key, or arbitrary text
 */
export function createProfileSubject(subject: () => string) {
  const { appearanceOf, client, introduceResident, keys, names } = usePage();
  const { view } = client;
  const { name: meantName, friend } = useSubject(subject);
  // What looks retyped, such as "MacBook", may be the exact name of a nara that only the server knows.
  const [exactName, setExactName] = createSignal<string>();
  const name = (): string => (exactName() === subject() ? subject() : meantName());
  createComputed(() => {
    const typed = subject();
    const looksRetyped = typed !== meantName() && retypedName(typed) === meantName();
    if (!looksRetyped || !isValidPeerName(typed) || client.lacks("embeds")) return;
    onCleanup(
      lookUpNara(
        { name: typed },
        (nara) => void (nara && setExactName(typed)),
        () => {},
      ),
    );
  });
  const isMe = (): boolean => name() === view.me.name && friend() === undefined;
  const neighbour = () => {
    const found = friend();
    const listed = view.neighbours.find(({ name: listedName, publicKey: key }) =>
      found
        ? key === found.key
        : listedName === name() || [key, subjectOf({ key })].includes(subject()),
    );
    return listed ?? (found && asNeighbour(found));
  };
  const requests = () => view.friends.requests.filter(({ from }) => from.name === name());
  const known = () => (isMe() ? view.me : neighbour());
  /** Whether the appearance is unknown, because the nara's newspaper has not arrived yet. */
  const lacksAppearance = (): boolean => {
    const nara = known();
    return nara === undefined || !isPersonalityKnown(nara);
  };
  const [elsewhere, setElsewhere] = createSignal<EmbeddedNara | "searching" | "failed">();
  const wanted = createMemo(() => lacksAppearance() && !client.lacks("embeds") && name());
  createComputed(() => {
    const name = wanted();
    if (!name || !isValidPeerName(name)) return void setElsewhere(undefined);
    setElsewhere("searching");
    const onState = (nara: EmbeddedNara | null) => void setElsewhere(nara ?? undefined);
    onCleanup(lookUpNara({ name }, onState, () => setElsewhere("failed")));
  });
  const found = () => {
    const result = elsewhere();
    return typeof result === "string" ? undefined : result;
  };
  createEffect(() => {
    const remote = found();
    if (remote?.character !== undefined) introduceResident(remote);
  });
  const appearance = () => {
    const remote = found();
    return remote && ["", remote.id].includes(known()?.id ?? "")
      ? withCharacter(remote, appearanceOf)
      : known();
  };
  const isAwake = (): boolean => {
    const listed = neighbour();
    if (listed !== undefined) return shownOnline(listed, view) === "ONLINE";
    return isMe() || found()?.isOnline === true;
  };
  /**
   * Whether the displayed nara lives in a different village from the user's nara. The user's
   * village is known only once the user's nara has a mesh address.
   */
  const livesElsewhere = (): boolean => {
    const remote = found();
    if (neighbour() !== undefined || remote === undefined) return Boolean(friend()?.elsewhere);
    const { address, village } = view.mesh;
    return address !== undefined && (remote.village ?? 1) !== village;
  };
  /**
   * Returns the nara's name and public key, or undefined if the key is unknown or the nara is the
   * user's own.
   */
  const withKey = () => {
    const publicKey = neighbour()?.publicKey || requests()[0]?.from.key || found()?.publicKey;
    return publicKey && !isMe() ? { name: neighbour()?.name ?? name(), publicKey } : undefined;
  };
  const relation = () => relationTo(keys().friendWith(withKey()?.publicKey));
  const isPerson = (): boolean => {
    const other = found();
    return names.isPerson(name()) || (other !== undefined && kindByFlair(other) === "person");
  };

  return {
    name,
    friend,
    neighbour,
    requests,
    isMe,
    isPerson,
    isAwake,
    livesElsewhere,
    appearance,
    lacksAppearance,
    withKey,
    /** Undefined while it is unknown. */
    publicKey: (): string | undefined => (isMe() ? view.me.publicKey : withKey()?.publicKey),
    relation,
    /** The server's response does not pass the worker, and may be about a blocked key. */
    blocked: () => findBlocked(view, withKey()?.publicKey),
    /** Whether the user's nara knows it, without a lookup. */
    isKnown: (): boolean => known() !== undefined,
    /** The state of the lookup of a nara without an appearance. Undefined if nothing was found. */
    lookup: elsewhere,
  };
}
