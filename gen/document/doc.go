// Package document generates, from spec/client/documents.yaml, the JSON documents of statements: the types of
// generated/document, those of the console in TypeScript, and the page generated/reference/documents.md.
package document
