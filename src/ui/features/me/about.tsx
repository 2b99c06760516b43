/** A sheet that explains nara to somebody who has never heard of it. */

import { Link } from "../../app/navigation.tsx";
import { useTexts } from "../../app/page-context.ts";
import { Dialog } from "../../components/dialog.tsx";

export const About = () => {
  const texts = useTexts("about");
  const titles = useTexts("titles");
  return (
    <Dialog id="about" title={titles.views.about()}>
      <p>{texts.whatItIs(<strong>nara</strong>)}</p>
      <p>{texts.howItLives(<i lang="es">chau</i>)}</p>
      <Link view="bring" class="link">
        {texts.bringNara}
      </Link>
    </Dialog>
  );
};
