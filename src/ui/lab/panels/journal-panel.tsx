/** The log of the whole network. What each nara did with the followed event is listed under it. */
import { createComputed, createMemo, createSignal, on, Show } from "solid-js";
import { useNetworkTexts } from "../../features/network/base/network-texts.ts";
import { Panel } from "../../features/network/base/panel.tsx";
import { LogList } from "../../features/network/log/log-list.tsx";
import { useLab } from "../base/lab-context.ts";
import { LabLine, type Line, useWording } from "./lines.tsx";
import "./panels.css";

export const JournalPanel = () => {
  const { frame, player, texts } = useLab();
  const { journal } = texts.panels;
  const log = useNetworkTexts("log");
  const { describeEntry, describeFates } = useWording();
  const latest = createMemo((): readonly Line[] => {
    const { spread } = frame;
    const entries = frame.journal.map(describeEntry);
    const [first] = spread?.fates ?? [];
    if (!spread || !first) return entries;
    const { event } = spread;
    // The journal lacks old and routine events.
    if (!entries.some(({ eventId }) => eventId === event.id))
      entries.push(describeEntry({ ...first, type: "event", key: event.id, event }));
    // The event's own entry already says who created it.
    const fates = describeFates(spread)
      .slice(first.type === "stored" && first.path === "own" ? 1 : 0)
      .map((line) => ({ ...line, isNested: true }));
    return entries
      .sort((a, b) => b.atMs - a.atMs)
      .flatMap((line) => (line.eventId === event.id ? [line, ...fates] : line));
  });

  const [isReading, setReading] = createSignal(false);
  const [shown, setShown] = createSignal<readonly Line[]>([]);
  let scroller: HTMLElement | undefined;
  const showLatest = (): void => {
    scroller?.scrollTo(0, 0);
    setShown(latest());
  };
  createComputed(() => (isReading() && shown().length > 0) || setShown(latest()));
  // After a rewind or in a new run, the held lines would describe what has not happened.
  createComputed(
    on(
      () => frame.nowMs,
      (nowMs, beforeMs = 0) => nowMs < beforeMs && showLatest(),
    ),
  );
  const shownKeys = createMemo(() => new Set(shown().map(({ key }) => key)));
  const hasNews = () => latest().some(({ key }) => !shownKeys().has(key));

  const renderLine = (line: () => Line) => {
    const isFollowed = () => line().eventId === frame.spread?.event.id;
    const follow = () => player.focus({ event: isFollowed() ? null : line().eventId });
    return (
      <Show
        when={line().eventId}
        fallback={
          <div tabindex="-1" classList={{ "is-nested": line().isNested }}>
            <LabLine {...line()} />
          </div>
        }
      >
        <div class="log-row" classList={{ unfolded: isFollowed() }}>
          <button type="button" tabindex="-1" aria-pressed={isFollowed()} onClick={follow}>
            <LabLine {...line()} note={isFollowed() ? journal.followed : ""} />
          </button>
        </div>
      </Show>
    );
  };
  const resume = (): void => {
    scroller?.focus({ preventScroll: true });
    showLatest();
  };
  return (
    <Panel
      title={log.title}
      class="lab-panel log-panel"
      controls={
        <Show when={hasNews()} fallback={<p class="principle">{journal.hint}</p>}>
          <button type="button" onClick={resume}>
            {journal.showLatest}
          </button>
        </Show>
      }
    >
      <div class="log-body">
        <LogList
          ref={(element) => {
            scroller = element;
          }}
          label={log.list}
          rows={shown()}
          onReading={setReading}
        >
          {renderLine}
        </LogList>
      </div>
    </Panel>
  );
};
