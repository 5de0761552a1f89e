package s3

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"testing"
	"time"

	awss3 "github.com/aws/aws-sdk-go-v2/service/s3"

	"example.com/standins/recipetest"
)

func TestLastModified(t *testing.T) {
	recipetest.Script(t, add, func() error {
		c, ctx := connect(1), context.Background()
		time.Sleep(time.Hour)
		written := time.Now().Truncate(time.Second)
		if _, err := c.PutObject(ctx, object("key", "v")); err != nil {
			return err
		}
		time.Sleep(time.Hour)
		head, err1 := c.HeadObject(ctx, &awss3.HeadObjectInput{Bucket: new("bucket"), Key: new("key")})
		list, err2 := c.ListObjectsV2(ctx, &awss3.ListObjectsV2Input{Bucket: new("bucket")})
		if err := errors.Join(err1, err2); err != nil {
			return err
		}
		if listed := list.Contents[0].LastModified; !head.LastModified.Equal(written) ||
			!listed.Truncate(time.Second).Equal(written) {
			return fmt.Errorf("HEAD has %v and the list %v, want %v", head.LastModified, listed, written)
		}
		return nil
	})
}

func TestPresignedURLsExpire(t *testing.T) {
	recipetest.Script(t, add, func() error {
		c, ctx := connect(1), context.Background()
		_, err1 := c.PutObject(ctx, object("key", "v"))
		signed, err2 := awss3.NewPresignClient(c).PresignGetObject(ctx,
			&awss3.GetObjectInput{Bucket: new("bucket"), Key: new("key")}, awss3.WithPresignExpires(time.Hour))
		if err := errors.Join(err1, err2); err != nil {
			return err
		}
		time.Sleep(time.Hour - time.Second)
		err := expectStatus(signed.URL, nil, http.StatusOK)
		time.Sleep(2 * time.Second)
		return errors.Join(err, expectStatus(signed.URL, nil, http.StatusForbidden))
	})
}

func TestOldRequestsAreRefused(t *testing.T) {
	recipetest.Script(t, add, func() error {
		date := http.Header{"X-Amz-Date": {time.Now().UTC().Format("20060102T150405Z")}}
		time.Sleep(15*time.Minute - time.Second)
		err := expectStatus("http://s3:9000/bucket", date, http.StatusOK)
		time.Sleep(2 * time.Second)
		return errors.Join(err, expectStatus("http://s3:9000/bucket", date, http.StatusForbidden))
	})
}

func expectStatus(url string, header http.Header, want int) error {
	request, err := http.NewRequest("GET", url, nil)
	if err != nil {
		return err
	}
	request.Header = header.Clone()
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != want {
		return fmt.Errorf("GET %s at %v: got %s, want %d", url, time.Now(), response.Status, want)
	}
	return nil
}
