// Package location reads where files lie: in a bucket of S3 or GCS, a container of Azure, or below a folder.
//
// The registry and the sinks judge a LOCATION by it. It opens nothing.
package location
