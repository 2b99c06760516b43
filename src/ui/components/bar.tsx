/** A bar that shows a share. The number is always beside it, so it is hidden from screen readers. */

import { clamp } from "../../shared/clamp.ts";

/** @param props.percent from 0 to 100. For 0, a thin line is shown. */
export const Bar = (props: { readonly percent: number }) => (
  <span class="bar-track" aria-hidden="true">
    {/* An attribute, because the page allows no inline styles. */}
    <svg aria-hidden="true">
      <rect width={`${clamp(props.percent, 2, 100)}%`} />
    </svg>
  </span>
);
