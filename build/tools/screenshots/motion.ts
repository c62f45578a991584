/**
 * Lists elements that move despite prefers-reduced-motion. Colour fades and slow spinners are allowed. Runs
 * in the page.
 */
export function findMotion(): readonly string[] {
  const SLOW_MS = 4_000;
  const moves =
    /^(all|transform|translate|rotate|scale|top|right|bottom|left|inset|width|height|margin|padding)/;
  const nameOf = (element: Element | null) => `${element?.tagName.toLowerCase()}.${element?.className}`;
  const transitions = [...document.body.querySelectorAll('*')].filter((element) => {
    const { transitionProperty, transitionDuration } = getComputedStyle(element);
    const durations = transitionDuration.split(', ').map(parseFloat);
    return transitionProperty
      .split(', ')
      .some((property, n) => moves.test(property) && (durations[n % durations.length] ?? 0) > 0);
  });
  const animations = document.getAnimations().flatMap(({ effect }) => {
    if (!(effect instanceof KeyframeEffect) || Number(effect.getTiming().duration) >= SLOW_MS) return [];
    const isMoving = effect
      .getKeyframes()
      .some((frame) => Object.keys(frame).some((name) => moves.test(name)));
    return isMoving ? [effect.target] : [];
  });
  return [...new Set([...transitions, ...animations].map(nameOf))].slice(0, 12);
}
