// Package rowtext writes rows as text for people.
//
// It owns that one form, so that subscriptions in clients and reads on the server show a row alike. It
// never masks: its records are masked already.
//
// Main type: Renderer.
package rowtext
