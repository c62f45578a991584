import type { Translation } from '../language.ts';
import type { cameras as english } from '../en/cameras.ts';

export const cameras: Translation<typeof english> = {
  picture: 'Kamerabild von {{printer}}',
  photo: 'Foto des Drucks auf {{printer}}',
  enlarge: 'Vergrößern: {{picture}}',
  loading: 'Kamera wird verbunden …',
  none: 'Die Kamera sendet keine Bilder.',
  stale: 'Nicht aktuell',
};
