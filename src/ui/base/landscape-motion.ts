/** Moves the clouds and the stars of the landscape (styles/landscape.css). */

/** A step redraws the whole sky, so most beats have none. */
const beatsPerStep = 5;
/** Moves the clouds by three pixels at most. */
const stepS = 3;

/** Returns a function to call on each beat of the creatures. */
export const createLandscapeMotion = (page: Document): ((beat: number) => void) => {
  // Setting --time on the whole landscape would compute the styles of everything inside anew.
  const moving = page.querySelectorAll<SVGElement>(".landscape :is(.stars, .clouds)");
  return (beat) => {
    if (beat % beatsPerStep !== 0) return;
    const timeS = (beat / beatsPerStep) * stepS;
    for (const part of moving) part.style.setProperty("--time", String(timeS));
  };
};
