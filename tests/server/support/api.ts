/** Helpers that send requests to the server API, over a real tunnel or an in-memory connection. */

import { type ApiParams, isUnreadable, type ServerApi } from "../../../src/app/base/server-api.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { seededBytes } from "../../support/seeds/seeded-process.ts";
import { keyOf } from "./relay.ts";

type Mail = ApiParams<"mail.send">["mails"][number];

export const newId = (): string => seededBytes(16).toString("hex");

export const allowSenders = (server: ServerApi, ...names: string[]) =>
  server.request("mailbox.update", { senders: names.map(keyOf), muted: [], tickets: [] });

export const mailTo = (name: string, fields: Partial<Mail> = {}): Mail => ({
  to: keyOf(name),
  id: newId(),
  notice: "letter",
  sealed: "AAAA",
  ...fields,
});

export const send = (server: ServerApi, ...mails: Mail[]) =>
  unwrap(server.request("mail.send", { mails }));

/** Fetches and acknowledges one page of mail. */
export async function takeMail(server: ServerApi) {
  const page = (await unwrap(server.request("mail.fetch", { skip: [] }))).map((mail) => {
    if (isUnreadable(mail)) throw new Error(`the mail ${mail.unreadable} is unreadable`);
    return mail;
  });
  await unwrap(server.request("mail.acknowledge", { slots: page.map(({ slot }) => slot) }));
  return page;
}

export const append = (server: ServerApi, data: string, replaces: string[] = [], id = newId()) =>
  server.request("sync.append", { id, data, replaces });

export const segmentIds = (server: ServerApi) => unwrap(server.request("sync.list", {}));

export const readSegments = async (server: ServerApi) =>
  Promise.all((await segmentIds(server)).map((id) => unwrap(server.request("sync.read", { id }))));
