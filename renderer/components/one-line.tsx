/** A name that is cut at its end if it does not fit. Its title has all of it. */
export function OneLine({ text }: Readonly<{ text: string }>) {
  return (
    <bdi className="one-line truncate" title={text}>
      {text}
    </bdi>
  );
}
