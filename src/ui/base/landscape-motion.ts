/** Moves the clouds and the stars of the landscape (styles/landscape.css). */

/** After a longer pause, the landscape continues where it stood. */
const longestStepMs = 2000;

/** Returns a function that the page calls every second or two. */
export const createLandscapeMotion = (page: Document): ((nowMs: number) => void) => {
  // Setting --time on the whole landscape would compute the styles of everything inside anew.
  const moving = page.querySelectorAll<SVGElement>(".landscape :is(.stars, .clouds)");
  let timeMs = 0;
  let movedAtMs = 0;
  return (nowMs) => {
    timeMs += Math.min(nowMs - movedAtMs, longestStepMs);
    movedAtMs = nowMs;
    const time = (timeMs / 1000).toFixed(2);
    for (const part of moving) part.style.setProperty("--time", time);
  };
};
