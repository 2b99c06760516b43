/** A sheet that explains nara to somebody who has never heard of it. */
import { Dialog } from "./dialog.tsx";
import { useTexts } from "./page-context.ts";
import { aboutTexts } from "./texts/en/about.ts";
import { titlesTexts } from "./texts/en/titles.ts";
import { Link } from "./views/navigation.tsx";

export const About = () => {
  const texts = useTexts(aboutTexts);
  const titles = useTexts(titlesTexts);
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
