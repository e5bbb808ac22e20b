export const allTag: string;
export const isLanding: boolean;
