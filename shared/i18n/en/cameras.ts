/** Camera pictures, and the photos of prints. */
export const cameras = {
  picture: 'Camera picture of {{printer}}',
  photo: 'Photo of the print on {{printer}}',
  enlarge: 'Enlarge: {{picture}}',
  loading: 'Connecting to the camera…',
  none: 'The camera is not sending pictures.',
  stale: 'Not live',
} as const;
