/**
 * Generates the reference pages that are derived from tables in the code, and checks that they are
 * up to date. After changing such a table, run `npx vitest run tests/reference-pages.test.ts
 * --update`.
 */

import { expect, test } from "vitest";
import { maxFriends } from "../src/app/base/mail-limits.ts";
import { apiLimits } from "../src/app/base/server-api.ts";
import { maxMembers } from "../src/app/base/village-api.ts";
import { maxQueuedPostcards } from "../src/app/device/postcard-outbox.ts";
import {
  friendRequestTtlMs,
  invitationTtlMs,
  maxBlocked,
  maxInvitations,
  maxRequests,
} from "../src/app/services/friends/contacts.ts";
import { letterLimit } from "../src/app/services/friends/letter-limit.ts";
import { maxSites } from "../src/app/services/friends/pats.ts";
import { gamesPerMinute } from "../src/app/services/rock-paper-scissors/rock-paper-scissors.ts";
import { maxRecordBytes } from "../src/app/user-data/records.ts";
import { maxNameCodePoints, maxNoteBytes, teaseCooldownS } from "../src/nara/base/limits.ts";
import { postTtlMs, slotCounts } from "../src/nara/base/post-limits.ts";
import { nicknameLimit, postcardLimit } from "../src/nara/codec/written-text.ts";
import { creditIntervalMs } from "../src/nara/events/journey-steps.ts";
import { maxDataBytes } from "../src/nara/events/service-event.ts";
import { serviceEventsPerMinute } from "../src/nara/runtime/emitter.ts";
import { teasesPerMinute, wavesAndStampsPerMinute } from "../src/nara/services/social/social.ts";
import { dayMs, kb, mb } from "../src/relay/base/limits.ts";
import { limits } from "../src/server/base/limits.ts";
import {
  counters,
  gauges,
  metricPrefix,
  otherMetrics,
  statusGauges,
  tableGauges,
} from "../src/server/base/metrics.ts";
import { defaultMaxUsers, tables } from "../src/server/store/tables.ts";
import { maxBackupBytes } from "../src/shared/backup-limit.ts";

const count = (value: number) => value.toLocaleString("en");
const size = (bytes: number) => (bytes < mb ? `${bytes / kb} KB` : `${bytes / mb} MB`);
const days = (ms: number) => `${ms / dayMs} days`;
const table = (head: string, rows: Record<string, string>) => [
  `| ${head} | limit |`,
  "|---|---|",
  ...Object.entries(rows).map(([name, limit]) => `| ${name} | ${limit} |`),
  "",
];

/** The type demands a row for each daily quota. */
const dailyQuotas: Record<keyof typeof limits.daily, string> = {
  names: "Names that are reserved or renewed",
  registrations: "New users",
  mailboxes: "New mailboxes",
  mail: "Mails: letters, receipts, waves and game moves. Those that arrive on the same day do not count",
  segments: "Segments of synced data",
  pushSubscriptions: "Users who turn notifications on",
  pats: "Users who list a site",
  recovery: "Recovery links, passkeys and cookies",
  erasures: "Records of deleted naras, two for each",
  reports: "Abuse reports",
  closedVillages: "New closed villages",
  members: "New members of closed villages",
};

test("the limits page states the current values", async () => {
  const { clientIp, daily, hosting, mail, server, village, website } = limits;
  const waves = wavesAndStampsPerMinute;

  await expect(
    page("Limits", [
      "## For a user",
      "",
      ...table("writing", {
        "A nickname, or the name of a village": `${nicknameLimit.characters} characters`,
        "A nara's own name": `${maxNameCodePoints} characters`,
        "A postcard": `${postcardLimit.characters} characters. One in ${creditIntervalMs / 3_600_000} hours earns clout`,
        "Postcards that wait in the page, to be sent or to come back": `${maxQueuedPostcards}`,
        "What the village keeps": `an author's ${slotCounts.cards} latest postcards and ${slotCounts.stamps} latest stamps, for ${days(postTtlMs)}`,
        "A letter": `${count(letterLimit.characters)} characters`,
        "The private note": size(maxNoteBytes),
        Teases: `one for each neighbour in ${teaseCooldownS / 60} minutes, and ${teasesPerMinute} a minute in all`,
        "Waves and stamps for a neighbour": `${waves.perNeighbour} a minute for each, and ${waves.total} in all`,
        "Games with neighbours": `${gamesPerMinute} a minute with each`,
      }),
      ...table("friends", {
        Friends: `${maxFriends}`,
        Invitations: `${maxInvitations} at a time. Each lasts ${days(invitationTtlMs)}`,
        "Friend requests": `${maxRequests} on a device, and ${mail.friendRequests} waiting on the server. Each lasts ${days(friendRequestTtlMs)}`,
        "Waves and teases for a friend": "the last one must have arrived",
        "Blocked naras": `${maxBlocked}`,
        "Undelivered mail for one user": `${mail.mailbox} messages: ${mail.sender} from one sender, and ${mail.invited} from those who were only invited. Each waits ${days(tables.mail.ttlMs)}`,
      }),
      ...table("villages", {
        "An open village": `\`--village-size\` awake naras, or ${village.maxAwake} with invited friends`,
        "A closed village": `${maxMembers} members, unless it is a whole \`--private\` server`,
        "Starting closed villages": `${village.foundings} a day for one nara`,
        "Reports to a village's keepers": `${village.reports} at a time. Each lasts ${days(tables.villageReports.ttlMs)}`,
        "A website's village": `${website.clients} readers at a time`,
        "Sites that show your nara": `${maxSites}`,
      }),
      ...table("data", {
        "Synced data": `${size(apiLimits.segments * apiLimits.segmentBytes)}, kept for ${days(tables.segments.ttlMs - limits.api.renewalMs)} after the last visit`,
        "A backup file": size(maxBackupBytes),
        "Devices that get notifications": `${apiLimits.pushDevices}. A further one replaces the least recently used`,
        "A code that links a device": `${tables.rendezvous.ttlMs / 60_000} minutes`,
      }),
      "## For a program",
      "",
      "A program's nara has a user's limits, and these:",
      "",
      ...table("services", {
        "The payload of a stored event": size(maxDataBytes),
        "Stored events": `${serviceEventsPerMinute} a minute`,
        "A record of user data": size(maxRecordBytes),
      }),
      "## For a client IP",
      "",
      `A client IP is an IPv4 address or an IPv6 /56, so a household or an office shares these limits. Each gets up to ${count(clientIp.connections)} connections,`,
      `${clientIp.requests.perSecond} requests a second and ${size(clientIp.memoryBytes)} of buffers, which is enough for 100 users. It can keep ${village.perClientIp} villages and ${website.perClientIp} website villages`,
      `running, and pat ${hosting.pattedNaras} embedded naras a day. Each server also limits what it may add to the store, from midnight UTC:`,
      "",
      ...table(
        "in a day",
        Object.fromEntries(
          Object.entries(daily).map(([name, { entries, bytes }]) => [
            dailyQuotas[name as keyof typeof daily],
            `${count(entries)}, or ${size(bytes)}`,
          ]),
        ),
      ),
      "## For a server",
      "",
      `A server accepts ${count(server.connections)} connections, or half of its limit on open files if that is lower. It buffers up to ${size(server.maxMemoryBytes)},`,
      `and runs the residents of ${village.hosted} villages and ${website.hosted} website villages at a time.`,
      "",
      `The store has [${Object.keys(tables).length} tables](../../src/server/store/tables.ts), each with a TTL and a capacity. Most capacities grow with`,
      `\`--max-users\`, which is ${count(defaultMaxUsers)} by default. Lowering it deletes nothing. A full table rejects new entries, and the log`,
      "warns when one is 80, 90 and 100 % full.",
      "",
      "The source code explains the other limits of the [relay](../../src/relay/base/limits.ts) and of",
      "[hosting](../../src/server/base/limits.ts), which only a flood reaches.",
    ]),
  ).toMatchFileSnapshot("../docs/reference/limits.md");
});

test("the metrics page gives the label and the meaning of each metric", async () => {
  const items = [
    ...Object.entries({ ...gauges, ...otherMetrics }).map(([name, help]) => item(name, help)),
    ...Object.entries(statusGauges).map(([name, { help, labelNames }]) =>
      item(`${name}{${labelNames}}`, help),
    ),
    ...Object.entries(tableGauges).map(([name, help]) => item(`${name}{table}`, help)),
    ...Object.entries<{ help: string; label?: string }>(counters).map(([name, { help, label }]) =>
      item(label ? `${name}_total{${label}}` : `${name}_total`, help),
    ),
  ];

  await expect(
    page("Metrics", [
      "With `--metrics`, Prometheus can scrape `/metrics`. The endpoint has no authentication, so block it at your proxy.",
      "[`deploy/alerts.yml`](../../deploy/alerts.yml) has alerting rules.",
      "",
      `Besides the standard Node metrics, it serves these, with the prefix \`${metricPrefix}\`:`,
      "",
      ...items.toSorted(),
    ]),
  ).toMatchFileSnapshot("../docs/reference/metrics.md");
});

function item(name: string, help: string): string {
  return `- \`${name}\`: ${help}`;
}

function page(title: string, lines: readonly string[]): string {
  const notice = "<!-- Generated by tests/reference-pages.test.ts. -->";
  return [`# ${title}`, "", notice, "", ...lines, ""].join("\n");
}
