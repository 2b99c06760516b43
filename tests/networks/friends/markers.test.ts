/**
 * Checks promise 12 from the outside. Naras of every standing put a marker into every field that
 * they can write, and the test looks for the markers in all that a page, a notification, an embed
 * and a program receive. It shares no rule with the gate: `findViolation` restates the promise.
 */
import fc from "fast-check";
import { beforeAll, expect, test } from "vitest";
import { createInMemoryStore } from "../../../src/adapters/database.ts";
import { collectAlbumItems } from "../../../src/app/device/album-collector.ts";
import { visitsService } from "../../../src/app/device/visits.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { residentNews } from "../../../src/locales/en/resident-news.ts";
import { createListeners } from "../../../src/nara/base/listeners.ts";
import { msOf } from "../../../src/nara/base/nanoseconds.ts";
import { text as textCodec } from "../../../src/nara/codec/go-types.ts";
import { createIdentity } from "../../../src/nara/identity/identity.ts";
import { generateName } from "../../../src/nara/identity/names.ts";
import { bindSoul } from "../../../src/nara/identity/soul.ts";
import { service } from "../../../src/nara/runtime/service.ts";
import { storedEvent } from "../../../src/nara/runtime/stored-event.ts";
import { isAttentive } from "../../../src/nara/trust/personality-filter.ts";
import { browserHost as host } from "../../support/lively-village.ts";
import {
  createMarkers,
  createPlanter,
  type Form,
  forms,
  hostileCharacters,
  type Marker,
  textsIn,
} from "../../support/markers.ts";
import { notificationFor, startModeratedVillage } from "../../support/moderated-village.ts";
import { seedOf } from "../../support/network.ts";
import { openPageFeed, pageServices } from "../../support/page-feed.ts";
import { mailTools } from "../../support/post-network.ts";

const policies = ["shown", "folded", "hidden"] as const;
type Policy = (typeof policies)[number];

interface Role {
  readonly tie: "own" | "friend" | "resident" | "stranger";
  /** What happens to the nara half-way through. */
  readonly fate?: "blocked by the user" | "blocked by the operator" | "deleted";
}

const customName = "custom-name";
const roles = new Map<string, Role>([
  ["ana", { tie: "own" }],
  ["resident-0", { tie: "resident" }],
  ["a-friend", { tie: "friend" }],
  [customName, { tie: "stranger" }],
  [generateName("stranger"), { tie: "stranger" }],
  ...(["blocked by the user", "blocked by the operator", "deleted"] as const).flatMap((fate) =>
    (["stranger", "friend"] as const).map(
      (tie) => [generateName(fate + tie), { tie, fate }] as const,
    ),
  ),
]);

interface Moment {
  readonly phase: "at first" | "after the fates" | "after a restart";
  readonly policy: Policy;
}

/** A marker, a nara's name or a hostile character in an output. */
interface Sighting extends Moment {
  /** Starts with the output, such as `view` or the name of a command. */
  readonly path: readonly string[];
  readonly found: Marker | { readonly author: string; readonly field: "name" } | "hostile";
}

const roleOf = (name: string, { phase }: Moment): Role => {
  const role = roles.get(name)!;
  return phase === "at first" ? { tie: role.tie } : role;
};

// ── The promise ───────────────────────────────────────────────────────────────────────────────

/** No screen shows these. They identify a postcard, or let the operator check a report of it. */
const isOpaque = ({ path, found }: Sighting): boolean =>
  path.includes("signedCard") ||
  (found !== "hostile" && found.field === "forwarded.id" && /^(id|cardId)$/.test(path.at(-1)!)) ||
  (found === "hostile" && /^(id|cardId)$/.test(path.at(-1)!) && /card|album/i.test(path.join()));

/** An event's JSON opens on a tap, and a program asks for postcards by listening for them. */
const isBehindTap = (path: string): boolean =>
  /\.folded\w+$|\.source$|^on postcard\.text$|^on keptPostcard\.message$/.test(path);
const isNickname = (path: string): boolean => /\.nickname$|^notification\.title$/.test(path);
const isName = (path: string): boolean =>
  /\.(name|actor|target|observer|subjects?|nara|from|about|peer|trend|founder)$/.test(path);
const isCorrespondence = (path: string): boolean =>
  /\.friends\.all\.|^(historyWith|conversationWith)\./.test(path);

function findViolation(sighting: Sighting): string | undefined {
  const { found, policy } = sighting;
  const path = sighting.path.join(".");
  if (isOpaque(sighting)) return undefined;
  if (found === "hostile") return "a direction mark or a control character";
  // Anybody can make up a name, so it counts as a stranger's own name.
  const isMadeUpName = "form" in found && found.form === "name" && isName(path);
  if (isMadeUpName && policy !== "hidden") return undefined;
  // An unsigned event in a made-up name says nothing about who has sent it.
  const isAnonymous = /^(checkpoint\.\w+\.subject|unsigned\.\w+\.observer)$/.test(found.field);
  const role: Role = isAnonymous ? { tie: "stranger" } : roleOf(found.author, sighting);
  // An embed has no user, and so no friends and no blocks but the operator's.
  const isEmbed = path.startsWith("embed.");
  const tie = isEmbed && role.tie === "friend" ? "stranger" : role.tie;
  const ignoresBlock = isEmbed || /\.friends\.blocked\./.test(path);
  const fate = ignoresBlock && role.fate === "blocked by the user" ? undefined : role.fate;
  const what = `${found.field} of a ${tie}`;

  // The user has read the inviter's name in the link.
  if (found.field === "name" && path === "inspectInvitation.from.name") return undefined;
  if (fate === "deleted" && tie === "friend" && isCorrespondence(path) && !isNickname(path))
    return undefined;
  // A deleted friend keeps its name where another nara would be masked, as in a postcard's route.
  const isFriendsName = tie === "friend" && found.field === "name";
  if (
    isFriendsName &&
    fate === "deleted" &&
    /((hops|marks|describeUptime|explainBeliefs)\.nara|\.subjects)$/.test(path)
  )
    return undefined;
  if (isFriendsName && path.endsWith(".friends.blocked.name")) return undefined;
  if (fate !== undefined) return `${what} that is ${fate}`;

  if (tie !== "stranger" || policy === "shown") return undefined;
  if (found.field === "name")
    return policy === "hidden" && found.author === customName ? "a custom name" : undefined;
  const isAllowed = policy === "folded" && (isNickname(path) || isBehindTap(path));
  return isAllowed ? undefined : what;
}

// ── The story ─────────────────────────────────────────────────────────────────────────────────

/** These have no result about other naras, end what the test sets up, or export the user's data. */
const skippedCommands = new Set([
  ...["acceptInvitation", "dismissInvitation", "removeFriend", "block", "report"],
  ...["exportUserData", "importUserData", "importPageCache", "syncNow", "setSyncEnabled"],
  ...["addCookieKey", "addLinkKey", "addPasskey", "closeRecoveryOffer"],
  // Evidence belongs to the list of blocks, which is the one place for a blocked nara.
  ...["removeRecoveryKey", "signOutDevice", "listEvidence"],
  ...["subscribePush", "renewPush", "unsubscribePush", "setFocused", "setPreferences"],
  ...["addSite", "removeSite", "showNicknameOnSites"],
  // They need a closed village, where nobody is a stranger.
  ...[
    "foundVillage",
    "inspectVillage",
    "joinVillage",
    "moveToOpenVillage",
    "manageVillage",
    "pinPostcard",
  ],
  ...["markPostcardsRead", "stampPostcard", "withdrawPostcard"],
  ...["markRead", "markPatsRead", "markGesturesRead", "answerPostcard", "dismissDream"],
  ...["writeLetter", "sendDream", "greetFriend", "playWithFriend"],
  ...["meetResidents", "openPresent", "growPlant", "beginVisit", "rememberCompany"],
]);

const marked = storedEvent("marked", textCodec);
const readsMarked = service({ name: "reads-marked", events: [marked], setup: () => ({}) });

/** Returns a seed for a nara whose personality ignores no event. */
function findAttentiveSeed(name: string): string {
  for (let attempt = 0; ; attempt++) {
    const seed = `${name} ${attempt}`;
    if (isAttentive(createIdentity(bindSoul(seedOf(seed), name), name).personality)) return seed;
  }
}

const markers = createMarkers();
const sightings: Sighting[] = [];
const commandsRun = new Map<string, boolean>();

function record(moment: Moment, outputs: Record<string, unknown>): void {
  const known = new Map<string, Sighting>();
  for (const { path, text } of textsIn(outputs)) {
    const names = [...roles.keys()].filter((name) => name !== "ana" && text.includes(name));
    const all: Sighting["found"][] = [
      ...markers.findIn(text),
      ...names.map((author) => ({ author, field: "name" as const })),
      ...(hostileCharacters.some((it) => text.includes(it)) ? (["hostile"] as const) : []),
    ];
    for (const found of all) known.set(JSON.stringify([path, found]), { ...moment, path, found });
  }
  sightings.push(...known.values());
}

async function playStory(): Promise<void> {
  const village = await startModeratedVillage();
  const { clock, done, during, open } = village;
  const policyChanges = createListeners<void>();
  let policy: Policy = "shown";
  const strangerPolicy = { current: () => policy, onChange: policyChanges.add };
  const [deviceStore, programDevice] = [createMemoryDevice(), createMemoryDevice()];
  const values = createInMemoryStore();
  const heard: Record<string, unknown[]> = {};

  const openObservers = async () => {
    const visits = visitsService(values);
    const services = [visits, readsMarked, ...pageServices];
    const seed = findAttentiveSeed("ana");
    const ana = await open("ana", { seed, host, deviceStore, strangerPolicy, services });
    ana.runtime.apiOf(visits).record(ana);
    collectAlbumItems(ana, residentNews, () => () => {});
    await done(ana.beginVisit(Math.floor(msOf(clock.nowNs()) / 86_400_000)));
    const program = await village.openProgram("program", findAttentiveSeed("program"), {
      strangerPolicy,
      device: programDevice,
      services: [readsMarked],
    });
    const hear = (name: string) => (event: unknown) => {
      heard[name] ??= [];
      heard[name].push(event);
    };
    for (const name of [
      "letter",
      "postcard",
      "keptPostcard",
      "tease",
      "friend",
      "neighbour",
    ] as const)
      program.on(name, hear(`on ${name}`));
    program.on(marked, hear("on marked"));
    program.trace(hear("program trace"));
    return { ana, page: openPageFeed(ana, clock), program };
  };
  let { ana, page, program } = await openObservers();
  const receivers = [
    { name: "ana", key: ana.runtime.me.publicKey },
    { name: "program", key: program.key },
  ];

  let form: Form = "text";
  const authors = [];
  for (const [name, role] of [...roles].slice(1)) {
    const resident = village.residents.find((nara) => nara.name === name);
    const nara = resident ?? (await open(name, { host, services: [mailTools] }));
    const mark = (field: string) => markers.create({ author: name, field, form });
    await done(nara.setPreferences({ nickname: mark("nickname"), teasesOthers: false }));
    if (role.tie === "friend")
      for (const inviter of [ana, program])
        await done(nara.acceptInvitation((await done(inviter.invite())).code));
    const key = nara.runtime.me.publicKey;
    authors.push({ ...role, name, key, nara, plant: createPlanter(nara, village.broker, mark) });
  }
  const everybody = [...authors];
  let active = everybody;

  const plantAll = async (): Promise<void> => {
    const mark = (field: string) => markers.create({ author: "ana", field, form });
    // The last round's newspapers have announced markers as addresses, where a postcard would end.
    for (const carrier of [ana, ...village.residents, ...active.map(({ nara }) => nara)])
      for (const { name, nara } of active)
        if (nara !== carrier)
          carrier.runtime.mesh.peers.setProven(name, nara.runtime.mesh.address());
    await done(ana.setPreferences({ nickname: mark("nickname") }));
    await during(ana.sendPostcard(mark("postcard")));
    for (const { tie, plant } of active) {
      const mails = receivers.map((to) => plant.mail(to, tie === "friend" ? "letter" : "ask"));
      await during(Promise.all(mails));
      const names = receivers.map(({ name }) => name);
      await during(plant.events("ana", names));
      await during(Promise.all([...names.map(plant.tease), plant.forward("ana")]));
      await during(plant.postcard());
      for (const name of names) plant.howdy(name);
    }
    for (const { plant } of active) await during(plant.carry("resident-1", "ana"));
    await clock.pass({ seconds: 2 });
    for (const { plant } of active) plant.newspaper();
    await clock.pass({ seconds: 1 });
  };

  /** Tries every command with every list of arguments. Their schemas reject those that do not fit. */
  const runCommands = async (): Promise<Record<string, unknown[]>> => {
    const names = ["ana", ...everybody.map(({ name }) => name)];
    const about = everybody.flatMap(({ name, key }) => [
      ...[[name], [name, 0], ["ana", name], [name, "ana"], [{ nara: name, limit: 20 }]],
      ...[[key], [key, 50]],
    ]);
    const general = [[], [null], ["ana"], ["ana", 0], [{ limit: 500 }], [names, names]];
    const ids = ana.runtime.ledger.newest(500).map(({ id }) => [id]);
    const nowMs = Number(clock.nowNs() / 1_000_000n);
    const special: Record<string, unknown[][]> = {
      inspectInvitation: everybody.map(({ plant }) => [plant.invitationCode()]),
      listCloutAt: [[[nowMs]]],
      replayClout: [[nowMs]],
      replayOpinions: [[names, names, nowMs]],
      replayOpinion: names.map((name) => ["ana", name, nowMs]),
      explainEvent: fc.sample(fc.constantFrom(...ids), { seed: sightings.length, numRuns: 25 }),
    };
    const results: Record<string, unknown[]> = {};
    for (const [name, { sends }] of ana.runtime.commands) {
      if (sends || skippedCommands.has(name)) continue;
      const all = (special[name] ?? [...general, ...about]).map((args) => page.run(name, args));
      results[name] = (await Promise.all(all)).flatMap((result) =>
        result.ok ? [result.value] : [],
      );
      commandsRun.set(name, commandsRun.get(name) || results[name].length > 0);
    }
    return results;
  };

  const observe = async (phase: Moment["phase"]): Promise<void> => {
    const views = { view: page.snapshot(), "followed view": page.followed() };
    const programView = program.view();
    const queries = Promise.all([
      runCommands(),
      Promise.all(everybody.map(({ key }) => program.historyWith(key))),
      Promise.all(everybody.map(({ name }) => program.opinionOf("program", name))),
      Promise.all(everybody.map(({ name }) => village.findEmbedded(name))),
    ]);
    const [results, histories, opinions, embed] = await during(queries);
    const notification = [];
    for (const { name, key, tie } of everybody) {
      const push = { notice: "letter", toKey: receivers[0]!.key, language: "en" } as const;
      if (tie === "friend")
        notification.push(await notificationFor(deviceStore, { ...push, from: { name, key } }));
    }
    const valuesOf = (all: readonly { ok: boolean; value?: unknown }[]) =>
      all.map((it) => it.value);
    record(
      { phase, policy },
      {
        ...views,
        ...results,
        ...heard,
        notification,
        trace: page.takeTrace(),
        historyWith: [results.historyWith, valuesOf(histories)],
        "program view": programView,
        "program events": [program.events(), program.events({ kind: marked })],
        "program opinions": [valuesOf(opinions), [...roles.keys()].map(program.explainClout)],
      },
    );
    // The policy does not apply to embeds, which never show a stranger's text.
    if (policy === "folded") record({ phase, policy }, { embed });
    forgetStreams();
  };
  /** What was sent before a change of policy or standing was right then. */
  const forgetStreams = (): void => {
    page.takeTrace();
    for (const events of Object.values(heard)) events.length = 0;
  };
  const playRounds = async (phase: Moment["phase"], shift: number): Promise<void> => {
    for (const [index, next] of policies.entries()) {
      [policy, form] = [next, forms[(index + shift) % forms.length]!];
      policyChanges.notify();
      forgetStreams();
      await plantAll();
      await observe(phase);
      // The limits on postcards and mail recover.
      await clock.pass({ seconds: 20 });
    }
  };

  await playRounds("at first", 0);
  for (const { fate, nara, name, key } of everybody) {
    if (fate === "deleted") await village.erase(nara);
    else if (fate === "blocked by the operator") village.blockAsOperator(nara);
    else if (fate) for (const user of [ana, program]) await done(user.block(key, name, true));
  }
  active = everybody.filter(({ fate }) => fate !== "deleted");
  await clock.pass({ seconds: 3 });
  await playRounds("after the fates", 1);

  await village.close(ana);
  await during(program.stop());
  ({ ana, page, program } = await openObservers());
  await playRounds("after a restart", 2);
}

beforeAll(playStory);

// ── The checks ────────────────────────────────────────────────────────────────────────────────

test("a marker appears only where the promise allows it", () => {
  const violations = sightings.flatMap((sighting) => {
    const violation = findViolation(sighting);
    return violation ? `${sighting.path.join(".")}: ${violation} (${sighting.policy})` : [];
  });
  expect([...new Set(violations)].sort()).toEqual([]);
});

/** The outputs in which a field must appear. `folded` is its place under that policy. */
const expectations = [
  { field: /nickname$/, path: "view.neighbours.nickname" },
  { field: /nickname$/, path: "followed view.neighbours.nickname" },
  { field: /nickname$/, path: "program view.neighbours.nickname" },
  { field: /^tease$/, path: "view.activities.reason", folded: "foldedReason" },
  { field: /^tease$/, path: "followed view.activities.reason", folded: "foldedReason" },
  { field: /^tease$/, path: "program events.reason", folded: "foldedReason" },
  { field: /tease|reason$/, path: "recallEvents.entries.reason", folded: "foldedReason" },
  { field: /tease|reason$/, path: "trace.entries.event.reason", folded: "foldedReason" },
  { field: /^postcard$/, path: "view.postcards.carriedCards.message", folded: "foldedMessage" },
  { field: /^letter\.content/, path: "historyWith.text", only: "friend" },
  { field: /^letter\.content/, path: "on letter.text", only: "friend" },
  { field: /nickname$/, path: "view.friends.all.nickname", only: "friend" },
  { field: /nickname$/, path: "notification.title", only: "friend" },
];

const moments = (["at first", "after the fates", "after a restart"] as const).flatMap((phase) =>
  policies.map((policy) => ({ phase, policy })),
);

function expectedFrom(name: string, moment: Moment): readonly { field: RegExp; path: string }[] {
  const { tie, fate } = roleOf(name, moment);
  if (tie === "own")
    return [
      { field: /^nickname$/, path: "view.preferences.nickname" },
      { field: /^postcard$/, path: "view.postcards.home.message" },
    ];
  if (fate === "blocked by the user" || (fate === "blocked by the operator" && tie === "friend"))
    return [{ field: /^name$/, path: "view.friends.blocked.name" }];
  if (fate === "deleted" && tie === "friend")
    return [
      { field: /^name$/, path: "view.friends.all.name" },
      { field: /^letter\.content/, path: "historyWith.text" },
    ];
  if (fate !== undefined || (name === customName && moment.policy === "hidden")) return [];
  const policy = tie === "stranger" ? moment.policy : "shown";
  const listed = [
    "view.neighbours.name",
    "view.activities.carriers",
    ...(moment.policy === "folded" ? ["embed.name"] : []),
  ];
  return [
    ...listed.map((path) => ({ field: /^name$/, path })),
    ...expectations
      .filter(({ only = tie }) => only === tie && policy !== "hidden")
      // A resident goes by its character's name, and the feed groups its teases.
      .filter(({ path }) => tie !== "resident" || !/nickname|activities/.test(path))
      .map(({ field, path, folded }) => ({
        field,
        path: policy === "folded" && folded ? path.replace(/\w+$/, folded) : path,
      })),
  ];
}

test.for(moments)("$phase, under the policy $policy, a marker appears where it must", (moment) => {
  const now = sightings.filter((it) => it.phase === moment.phase && it.policy === moment.policy);
  const missing = [...roles].flatMap(([name, { tie, fate }]) => {
    const isSeen = ({ field, path }: { field: RegExp; path: string }) =>
      now.some(
        ({ found, ...at }) =>
          found !== "hostile" &&
          found.author === name &&
          field.test(found.field) &&
          at.path.join(".") === path,
      );
    return expectedFrom(name, moment)
      .filter((expected) => !isSeen(expected))
      .map(({ path }) => `${path} of a ${tie} (${fate ?? name})`);
  });
  expect(missing).toEqual([]);
});

test("every command that is not skipped has had a result", () => {
  expect([...commandsRun].filter(([, hasResult]) => !hasResult)).toEqual([]);
  expect(commandsRun.size).toBeGreaterThan(15);
});
