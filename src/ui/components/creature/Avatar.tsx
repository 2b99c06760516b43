/** Draws a nara on a canvas. Hidden from screen readers, because its name is always beside it. */
import { createEffect, onCleanup, onMount } from "solid-js";
import type { AvatarLooks } from "../../../shared/creature/portrait.ts";
import { usePage } from "../../app/page-context.ts";
import type { AvatarHandle } from "./avatar-renderer.ts";

interface AvatarProps {
  readonly looks: AvatarLooks;
  /** CSS pixels. */
  readonly size: number;
  readonly asleep?: boolean;
  /** Repainted in each frame while the person is active. Only for large avatars. */
  readonly live?: boolean;
  /** The avatar reacts to the pointer over this element; the canvas by default. */
  readonly pointerArea?: () => Element | undefined;
  readonly onHandle?: (handle: AvatarHandle) => void;
}

export const Avatar = (props: AvatarProps) => {
  const { avatars } = usePage();
  let canvas!: HTMLCanvasElement;
  onMount(() => {
    const handle = avatars.add(canvas, {
      size: props.size,
      live: props.live ?? false,
      pointerArea: props.pointerArea?.() ?? canvas,
    });
    props.onHandle?.(handle);
    createEffect(() => handle.setLooks(props.looks, props.asleep ?? false));
    onCleanup(() => handle.remove());
  });
  // biome-ignore lint/a11y/noAriaHiddenOnFocusable: a canvas without tabindex takes no focus
  return <canvas class="avatar" aria-hidden="true" ref={canvas} />;
};
