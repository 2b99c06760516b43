/** The sheet at the address of my own nara. People reach it by the link that they have shared. */

import { HoodLink, Link } from "../../../app/navigation.tsx";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Creature } from "../../../components/creature/creature.tsx";
import { Dialog } from "../../../components/dialog.tsx";
import { NaraName } from "../../../components/nara-name.tsx";
import { ShareNara } from "../../../components/share-nara.tsx";
import { EmbedOffer } from "../../../embed/embed-offer.tsx";
import { ItsLife } from "./its-life.tsx";

export const OwnProfile = () => {
  const { client } = usePage();
  const texts = useTexts("profile");
  const life = useTexts("life");
  const { me } = client.view;
  return (
    <Dialog id="profile" class="profile" title={<bdi>{me.name}</bdi>}>
      <div class="portrait">
        <div class="pane" data-online="ONLINE">
          <Creature looks={me} />
        </div>
        <div>
          <NaraName name={me.name} />
          <p class="character">{texts.character(me.personality)}</p>
          <p>
            <Link view="me">{texts.ownNara}</Link>
          </p>
        </div>
      </div>
      <ItsLife
        name={me.name}
        heading={<h3>{life.title}</h3>}
        barrio={me.booting ? undefined : me.barrio}
      />
      <div class="buttons">
        {/* This button comes first, so that it does not move when its panel opens. */}
        <EmbedOffer name={me.name} />
        <Link view="album" class="button">
          {texts.album}
        </Link>
        <ShareNara name={me.name} />
      </div>
      <HoodLink name={me.name} />
    </Dialog>
  );
};
