// `gate --against` in other revisions imports this path, so the file must stay here.
export * from '../scenario/file/override.ts';
