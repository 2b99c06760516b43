import { findCharacter } from "../../app/base/characters.ts";
import { publicName } from "../../shared/display-name.ts";

/**
 * Names a resident for the terminal: "Pim (emerald-cupcake-544)". The first name is the one that the
 * page shows. Commands and URLs need the second, which also tells the Pims of two villages apart.
 *
 * @param cast the residents of its village that play characters, in the server's order
 */
export function residentLabel(name: string, cast: readonly { readonly name: string }[]): string {
  const shown = publicName({ name, character: findCharacter(cast, name) });
  return shown === name ? name : `${shown} (${name})`;
}
