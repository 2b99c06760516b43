/** Assembles the sending side of mail, which a device also needs after it has yielded the nara. */

import type { ApiOf, ServiceContext } from "../../../nara/runtime/service.ts";
import { presenceService } from "../../../nara/services/presence/presence.ts";
import { appPorts, hpkePort } from "../../base/app-ports.ts";
import { userDataService } from "../../user-data/user-data.ts";
import { deviceSyncService } from "../user-data/device-sync.ts";
import type { FriendsContext } from "./contacts.ts";
import { indexConversations } from "./conversations.ts";
import type { NaraCard } from "./mail.ts";
import { createMailbox } from "./mailbox.ts";
import { createOutbox } from "./outbox.ts";
import { createSealedBox } from "./sealed-box.ts";

export const mailSenderNeeds = {
  presence: presenceService,
  sync: deviceSyncService,
  userData: userDataService,
  ports: appPorts,
  hpke: hpkePort,
};
type Needs = typeof mailSenderNeeds;

/** Call it in a service's `setup`. The service must stop `outbox` and `mailbox`. */
export function createMailSender(
  context: ServiceContext,
  { presence, sync, userData, ports, hpke }: { readonly [Name in keyof Needs]: ApiOf<Needs[Name]> },
) {
  const { me, settings, keyPair, identity, crypto } = context;
  const sealedBox = createSealedBox(keyPair, identity.soul.seed, crypto, hpke);
  const nara: FriendsContext = { ...context, ...ports, userData, sealedBox };
  const myCard = (): NaraCard => ({
    key: me.publicKey,
    name: me.name,
    nickname: settings.preferences.nickname,
    ...presence.own.appearance(),
  });
  const conversations = indexConversations(userData);
  const mailbox = createMailbox(nara, sync, myCard);
  /** The village must not describe this nara by an older nickname than its mail (current-card.ts). */
  const cardForMail = (): NaraCard => {
    presence.flushNickname();
    return myCard();
  };
  const outbox = createOutbox(nara, { mailbox, conversations, myCard: cardForMail });
  return { nara, myCard, conversations, mailbox, outbox };
}
