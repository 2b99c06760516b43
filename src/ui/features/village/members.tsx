/** The members of a closed village, and the reports that they have sent to its keepers. */

import { createMemo, createSignal, For, Show } from "solid-js";
import type { ClosedVillage } from "../../../app/base/village-api.ts";
import type { ShownName } from "../../../shared/display-name.ts";
import { Rows } from "../../components/boundary.tsx";
import { Fold } from "../../components/controls.tsx";
import { Face } from "../../components/creature.tsx";
import { type CommandFeedback, createFeedback, Feedback } from "../../components/feedback.tsx";
import { hiddenWords, KeeperMark } from "../../components/nara-name.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";

type Member = ClosedVillage["members"][number];

export const Members = (props: { readonly village: ClosedVillage }) => {
  const texts = useViewTexts("closedVillage");
  // A removed member's row disappears, so the list reports the result.
  const feedback = createFeedback();
  const byKey = createMemo(() => new Map(props.village.members.map((it) => [it.key, it])));
  return (
    <section class="stack">
      <h3>{texts.members(props.village.memberCount)}</h3>
      <ul class="members">
        <Rows each={[...byKey().keys()]}>
          {(key) => (
            <Show when={byKey().get(key)}>
              {(member) => (
                <MemberRow
                  member={member()}
                  mayManage={props.village.code !== null}
                  feedback={feedback}
                />
              )}
            </Show>
          )}
        </Rows>
      </ul>
      <Feedback feedback={feedback} />
    </section>
  );
};

/** A neighbour's nickname is more recent than the server's copy. */
function useMemberName(): (member: Pick<Member, "name" | "key"> & Partial<Member>) => ShownName {
  const { keys, names, client } = usePage();
  return ({ name, nickname, key }) =>
    names.shownName(
      name === client.view.me.name || keys().named(name).neighbours.length > 0
        ? name
        : { name, nickname, publicKey: key },
    );
}

const MemberRow = (props: {
  readonly member: Member;
  readonly mayManage: boolean;
  readonly feedback: CommandFeedback;
}) => {
  const { view } = usePage().client;
  const texts = useViewTexts("closedVillage");
  const dates = useTexts("dates");
  const nameOf = useMemberName();
  const [isOpen, setOpen] = createSignal(false);
  const { key } = props.member;
  const appearance = ({ name, appearance: stored } = props.member) => stored && { ...stored, name };
  const isMe = key === view.me.publicKey;
  return (
    <li>
      <Face name={props.member.name} appearance={appearance()} size={44} />
      <p>
        <b translate="no" dir="auto">
          {nameOf(props.member)}
        </b>{" "}
        {props.member.isKeeper && <KeeperMark />}
        <small>{isMe ? texts.you : texts.since(dates.date(props.member.joinedAtMs))}</small>
      </p>
      <Show when={props.mayManage && !isMe}>
        <button type="button" aria-expanded={isOpen()} onClick={() => setOpen(!isOpen())}>
          {texts.manage}
          {hiddenWords(` ${nameOf(props.member)}`)}
        </button>
        <Show when={isOpen()}>
          <div class="buttons">
            <Show when={!props.member.isKeeper}>
              <button
                type="button"
                onClick={() =>
                  props.feedback.request("manageVillage", [{ type: "make-keeper", key }])
                }
              >
                {texts.makeKeeper}
              </button>
            </Show>
            <button
              type="button"
              class="danger"
              onClick={() =>
                props.feedback.sendCommand(
                  "manageVillage",
                  [{ type: "remove", key }],
                  () => texts.removed,
                )
              }
            >
              {texts.remove}
            </button>
            <small>
              {texts.aboutKeepers} {texts.aboutRemoving}
            </small>
          </div>
        </Show>
      </Show>
    </li>
  );
};

export const Reports = (props: Pick<ClosedVillage, "reports">) => {
  const { now } = usePage();
  const texts = useViewTexts("closedVillage");
  const { timeAgo } = useTexts("common");
  const nameOf = useMemberName();
  const feedback = createFeedback();
  const named = (nara: Pick<Member, "name" | "key">) => (
    <b translate="no" dir="auto">
      {nameOf(nara)}
    </b>
  );
  return (
    <Show when={props.reports.length > 0}>
      <div class="group">
        <Fold title={texts.reports(props.reports.length)}>
          <For each={props.reports}>
            {(report) => (
              <div class="stack village-report">
                <p>
                  {texts.reportOf(named(report.reporter), named(report.reported))}{" "}
                  <small>{timeAgo(now(), report.atMs)}</small>
                </p>
                <blockquote dir="auto" translate="no">
                  {report.text}
                </blockquote>
                {!report.isProven && <small>{texts.unproven}</small>}
                <p dir="auto" translate="no">
                  {report.comment}
                </p>
                <p class="buttons">
                  <button
                    type="button"
                    onClick={() =>
                      feedback.request("manageVillage", [{ type: "dismiss-report", id: report.id }])
                    }
                  >
                    {texts.dismiss}
                  </button>
                </p>
              </div>
            )}
          </For>
          <Feedback feedback={feedback} />
        </Fold>
      </div>
    </Show>
  );
};
