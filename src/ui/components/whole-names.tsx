/** A sentence in which a name like noisy-bear-189 only breaks at a hyphen if it is longer than a line. */

const wordWithHyphen = /(\S+-\S+)/;

export const WholeNames = (props: { readonly text: string }) => (
  <bdi>
    {props.text
      .split(wordWithHyphen)
      .map((part, at) => (at % 2 === 0 ? part : <span class="whole-name">{part}</span>))}
  </bdi>
);
